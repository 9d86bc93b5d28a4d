/** The classes of this machine. The home page gets no events about them, so each change reloads them. */
import { resource } from "../../resource.ts";

export const classesReply = resource("classes", {});

export function classPath(id: string): string {
  return `/classes/${encodeURIComponent(id)}`;
}
