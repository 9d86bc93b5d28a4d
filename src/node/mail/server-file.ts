/** The file that `--smtp-file` names. It has lines such as `server: smtp.example.org:587`. */
import { readFile, stat } from "node:fs/promises";
import { decodeText } from "../../../protocol/model/text.ts";
import { invalidSettings, type MailSettings } from "./server.ts";

const FILE_BYTES_MAX = 8_192;
const KEYS = ["server", "from", "username", "password", "per-minute"];

function unreadable({ code }: NodeJS.ErrnoException): never {
  throw invalidSettings(code === "ENOENT" ? "it does not exist" : `it cannot be read (${code})`);
}

/** A value is the rest of its line, so a password needs no quoting. No error repeats a line. @throws TeamError */
export async function readServerFile(file: string): Promise<MailSettings> {
  const stats = await stat(file).catch(unreadable);
  if (!stats.isFile() || stats.size > FILE_BYTES_MAX)
    throw invalidSettings(`it is not a file of at most ${FILE_BYTES_MAX} bytes`);
  const decoded = decodeText(await readFile(file).catch(unreadable));
  if (decoded.type === "refused") throw invalidSettings(`it ${decoded.reason}`);

  const values = new Map<string, string>();
  for (const [index, line] of decoded.text.split(/\r\n?|\n/).entries()) {
    if (/^\s*(?:#|$)/.test(line)) continue;
    // The key is what precedes the first colon. A line without one gets an empty key, and is refused.
    const key = line
      .slice(0, line.indexOf(":") + 1)
      .slice(0, -1)
      .trim()
      .toLowerCase();
    if (!KEYS.includes(key) || values.has(key))
      throw invalidSettings(
        `line ${index + 1} must begin with one of ${KEYS.join(", ")} and a colon, and each only once`,
      );
    values.set(key, line.slice(line.indexOf(":") + 1).trim());
  }

  const rate = values.get("per-minute");
  return {
    server: values.get("server") ?? "",
    from: values.get("from") ?? "",
    username: values.get("username"),
    password: values.get("password"),
    perMinute: rate === undefined ? undefined : Number(rate),
  };
}
