/** Types for the assets that esbuild imports. */
declare module "*.css";
/** The file's text. */
declare module "*.txt" {
  const text: string;
  // eslint-disable-next-line import/no-default-export -- esbuild's way
  export default text;
}
/** The file's URL. */
declare module "*.svg" {
  const address: string;
  // eslint-disable-next-line import/no-default-export -- esbuild's way
  export default address;
}
declare module "pdfjs-dist/legacy/build/pdf.worker.min.mjs" {
  export const WorkerMessageHandler: unknown;
}
interface ImportMeta {
  /** True in the build for static websites, and false in the usual one, from which esbuild drops the site's code. */
  readonly site?: boolean;
}
