import { test } from "node:test";
import { createDockerSandbox } from "../../../sandbox/docker/index.ts";
import { LANGUAGES } from "../../../protocol/model/language.ts";
import { testSandbox } from "../../compliance/sandbox.ts";
import { reasonToSkip } from "./engine.ts";

// Kotlin is left out, because kotlinc takes ten seconds for each of the programs.
const languages = LANGUAGES.filter((language) => language !== "kotlin");

const skip = await reasonToSkip();
if (skip === false) testSandbox("docker", () => createDockerSandbox({ workers: 2 }), { exact: false, languages });
else test("docker: compliance", { skip }, () => undefined);
