/** The classroom guide, followed in a browser, with the portable download under Wine as the teacher's laptop. */
import { after, test } from "node:test";
import { NO_BROWSER } from "../web/browser.ts";
import { followClassroomGuide } from "../web/organizer/setup/classroom.ts";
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
  test("Windows: the classroom guide", { skip: NO_BROWSER }, async (t) => await followClassroomGuide(t));
} else test("Windows: the classroom guide", { skip });
