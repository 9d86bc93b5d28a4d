/** Released names of protocol/contest/index.ts. */
export { encodePrintRequest as printLetter } from "../protocol/contest/print-requests.ts";
export { decodePrintRequest as openPrintLetter } from "../protocol/contest/print-requests.ts";
export { balloonsOf } from "./balloons-of.ts";
