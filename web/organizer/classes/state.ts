/** The classes of this machine. The home page gets no events about them, so each change reloads them. */
import { resource } from "../../resource.ts";
import type { ClassView } from "../../../src/api/operations/index.ts";

export const classesReply = resource("classes", {});

export function classPath(id: string): string {
  return `/classes/${encodeURIComponent(id)}`;
}

/** contest.yaml names a class by its id or its name. */
export function classNamed(written: string): ClassView | undefined {
  return classesReply.value?.classes.find(
    ({ id, name }) => id === written || name.toLowerCase() === written.toLowerCase(),
  );
}
