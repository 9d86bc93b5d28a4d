/** The files that the problem editor's preview can show. Only the organizer sees them. */
import { type ProblemPackage, scanPackage } from "../../problems/packages/index.ts";
import { type ShownFile, shownFiles } from "../../problems/packages/shown/index.ts";

const IMAGE = /\.(?:png|jpe?g|gif|svg|webp|pdf)$/i;
const IMAGES_BYTES_MAX = 32 * 1024 * 1024;

/** What contestants get, and the unused images, which a statement that is being edited may start to use. */
export async function editableFiles({ directory, problem }: ProblemPackage): Promise<readonly ShownFile[]> {
  const files = [...(await shownFiles(directory, problem))];
  const tree = await scanPackage(directory);
  let total = 0;
  for (const { path: onDisk, sizeBytes } of tree.below("statement")) {
    const path = onDisk.normalize("NFC");
    if (!IMAGE.test(path) || total + sizeBytes > IMAGES_BYTES_MAX || files.some((each) => each.path === path)) continue;
    total += sizeBytes;
    files.push({ path, bytes: await tree.read(onDisk, sizeBytes) });
  }
  return files;
}
