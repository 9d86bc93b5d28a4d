/** Reads a contestant's test that is too large for a request. */
import { readFile, stat } from "node:fs/promises";
import { OWN_TEST_BYTES_MAX, plainTest } from "../../../protocol/model/own-test.ts";
import { ApiError } from "../client/errors.ts";

/** @throws ApiError if a file is unreadable, too large or not text */
export async function readTestFiles(
  inputFile: string,
  answerFile: string | undefined,
): Promise<{ readonly input: Uint8Array; readonly answer: Uint8Array | undefined }> {
  const input = await readTestFile(inputFile);
  const answer = answerFile === undefined ? undefined : await readTestFile(answerFile);
  return { input, answer };
}

async function readTestFile(file: string): Promise<Uint8Array> {
  const refuse = (reason: string): never => {
    throw new ApiError("DIKAST_BAD_TEST", `your node cannot use "${file}": ${reason}`);
  };
  const info = await stat(file).catch((error: Error) => refuse(error.message));
  if (!info.isFile()) refuse("it is not a file");
  if (info.size > OWN_TEST_BYTES_MAX) refuse("it is too large");
  return plainTest(await readFile(file).catch((error: Error) => refuse(error.message))) ?? refuse("it is not text");
}
