/** Notes what the engines read of the installation, which is what a browser has to download to run them. */
import type { Host } from "../host.ts";

let recording: Map<string, Uint8Array> | undefined;

/** From now on, everything that this thread reads is added to the result. */
export function startRecording(): ReadonlyMap<string, Uint8Array> {
  return (recording = new Map());
}

export const isRecording = (): boolean => recording !== undefined;

export function recorded<Bytes extends Uint8Array>(name: string, bytes: Bytes): Bytes {
  recording?.set(name, bytes);
  return bytes;
}

/** What `make` reads is not recorded. */
export function unrecorded<T>(make: () => T): T {
  const paused = recording;
  recording = undefined;
  try {
    return make();
  } finally {
    recording = paused;
  }
}

export const derived: Host["derived"] = (name, make) => recorded(name, unrecorded(make));
