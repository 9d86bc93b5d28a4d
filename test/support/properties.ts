/**
 * fast-check with one fixed seed for all properties, so that failures are reproducible. `DIKAST_TEST_SEED=N npm test …`
 * uses another seed.
 */
import { configureGlobal, readConfigureGlobal } from "fast-check";

const SEED = 20_261_222;

configureGlobal({ ...readConfigureGlobal(), seed: Number(process.env["DIKAST_TEST_SEED"] ?? SEED) });

export * as fc from "fast-check";
