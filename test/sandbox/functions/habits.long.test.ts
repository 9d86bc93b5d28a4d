import { describe } from "node:test";
import { HABITS } from "./habits.ts";
import { useFunctions } from "./support.ts";

const { testStyles } = useFunctions();

describe("function habits", () => testStyles(HABITS));
