/** The plainest web server: files below a sub-path, with their media types and no other header. */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";

const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".png": "image/png",
};
const PREFIX = "/~club/our%20site/";

export async function serveFolder(directory: string) {
  const requested: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    const { pathname } = new URL(url, "http://localhost");
    const name = decodeURIComponent(pathname.slice(PREFIX.length)).replace(/(^|\/)$/, "$1index.html");
    requested.push(name);
    readFile(pathname.startsWith(PREFIX) ? path.join(directory, name) : "").then(
      (bytes) =>
        response.writeHead(200, { "content-type": TYPES[path.extname(name)] ?? "application/octet-stream" }).end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address();
  return {
    /** Browsers treat 127.0.0.1 as they treat HTTPS, and any other name as plain HTTP. */
    url: (host = "127.0.0.1") => `http://${host}:${port}${PREFIX}`,
    requested,
    stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}
