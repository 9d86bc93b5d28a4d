/** Released names of src/contest/index.ts. */
export { encodePrintRequest as printLetter } from "../contest/print-requests.ts";
export { decodePrintRequest as openPrintLetter } from "../contest/print-requests.ts";
