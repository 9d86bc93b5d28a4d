/** The classroom guide, followed in a browser, with the portable download under Wine as the teacher's laptop. */
import { after, test } from "node:test";
import { laptop } from "../web/organizer/setup/laptop.ts";
import { downloads, lacking } from "./machines.ts";
import { openWindows, PROFILE } from "./wine.ts";

const skip = lacking("unzip");
if (skip === false) {
  const [download, windows] = await Promise.all([downloads("windows-zip"), openWindows()]);
  after(windows.stop);
  const command = await windows.unpack(download("windows-x64.zip"));
  laptop.start = (args, environment) => {
    const running = windows.start([...command, ...args], { ...environment, DIKAST_DATA_DIR: `${PROFILE}\\.dikast` });
    // A signal would reach only the container.
    return { ...running, process: { kill: () => void windows.stop() } };
  };
  await import("../web/organizer/setup/classroom.long.test.ts");
} else test("Windows: the classroom guide", { skip });
