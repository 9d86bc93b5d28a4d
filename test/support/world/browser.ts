/** Lets Chromium's pages reach a world's machines, through a SOCKS proxy that leads only to its sockets in memory. */
import { once } from "node:events";
import net from "node:net";
import { startBrowser } from "../../web/browser.ts";
import { openWorld } from "./index.ts";

const NO_AUTHENTICATION = Buffer.from([5, 0]);
const CONNECTED = Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]);

/** Call this in the place of `openWorld`. From the first page on, the world's time is no faster than the browser's. */
export async function openWorldWithBrowser(t) {
  const browser = await startBrowser();
  const proxy = net.createServer({ noDelay: true }, forward);
  t.after(async () => {
    await browser.close();
    proxy.close();
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const server = `socks5://127.0.0.1:${proxy.address().port}`;
  const world = await openWorld(t, { buildsPage: true });

  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const aheadMs = world.clock.keepRealPace();
    const context = await newContext({ ...options, proxy: { server, bypass: "<-loopback>" } });
    if (aheadMs > 0) await context.addInitScript(setClockAhead, aheadMs);
    return context;
  };
  return { world, browser };
}

/** Chromium waits for the answer to each of its two messages. The second ends with the port. */
function forward(outer) {
  outer.on("error", () => {});
  outer.once("data", () => {
    outer.write(NO_AUTHENTICATION);
    outer.once("data", (request) => {
      const inner = net.connect(request.readUInt16BE(request.length - 2), "127.0.0.1", () => {
        outer.write(CONNECTED);
        outer.pipe(inner).pipe(outer);
      });
      inner.on("error", () => outer.destroy());
      outer.on("close", () => inner.destroy());
    });
  });
}

/** Playwright's own clock would replace the page's timers too. */
function setClockAhead(aheadMs) {
  const { now } = Date;
  Date.now = () => now() + aheadMs;
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, target) => Reflect.construct(real, args.length > 0 ? args : [Date.now()], target),
  });
}
