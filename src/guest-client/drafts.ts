/**
 * One guest's drafts in one contest. The browser stores them as the host does, encrypted and signed, so they are
 * unreadable once the key has left the browser, and can still be delivered.
 */
import { currentTime } from "../../system/clock/index.ts";
import { toBase64 } from "../../protocol/model/base64.ts";
import { toHex } from "../../protocol/model/bytes.ts";
import { encode } from "../../protocol/model/codec.ts";
import {
  collectedName,
  type Edits,
  editsAfter,
  GUEST_DRAFT_KIND,
  guestDraft,
  includesEdits,
  loginSecret,
  parseDraft,
} from "../../protocol/model/guest-draft.ts";
import type { ContestId, NodeId } from "../../protocol/model/ids.ts";
import { contestOfKey } from "../../protocol/model/page-storage.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic } from "../../protocol/model/secrecy.ts";
import { encodeMessage, signMessage } from "../../protocol/model/signing.ts";
import { type GuestKey, keyIn, secretBytes } from "./key.ts";
import { type GuestMemory, nameIn } from "./memory.ts";
import { countersigned } from "./messages.ts";

/** The contest, the guest and the draft's name follow. */
export const DRAFTS = "dikast/work/";

export interface DraftRecord {
  /** This browser's name in the draft's version vector. */
  readonly writer: string;
  readonly signed: string;
  readonly at: number;
  /** A refused draft is not sent again until its author returns. */
  readonly state: "waiting" | "saved" | "refused";
}

interface Version {
  readonly name: string;
  readonly text: string;
  readonly edits: Edits;
  readonly at: number;
}

export interface DraftChange {
  readonly name: string;
  /** The texts that did not become the draft. The caller keeps them. */
  readonly others: readonly string[];
  /** False if the draft was merely continued on another device. */
  readonly isConflict: boolean;
}

/** What lets drafts outlast the next reset of a login that has been reset before. */
export interface Resets {
  /** The machines that keep this login's secret. */
  readonly organizers: readonly NodeId[];
  /** The secrets that they have passed on from the team's earlier logins. */
  readonly earlierSecrets: readonly Uint8Array[];
}

export function recordIn(memory: GuestMemory, place: string): DraftRecord | undefined {
  const record = memory.parsed(place) as DraftRecord | null;
  return typeof record?.signed === "string" ? record : undefined;
}

function newWriter(): string {
  return toHex(secretBytes(6));
}

export class Drafts {
  /** The beginning of the names of this guest's records in the storage. */
  readonly prefix: string;
  readonly #memory: GuestMemory;
  readonly #contest: ContestId;
  readonly #key: GuestKey;
  readonly #collectors: () => readonly NodeId[];
  readonly #resets: Resets;
  /** The first one encrypts. After a reset it follows from the login key, which the old login lacks. */
  readonly #secrets: readonly [Uint8Array, ...Uint8Array[]];
  /** Encrypting a key takes a phone tens of milliseconds, and a draft is stored several times a second. */
  readonly #sharedKeys = new Map<string, Uint8Array>();

  /**
   * The key is fixed, so a tab that is still open after someone else has signed in cannot write into their drafts.
   * `collectors` gives the machines that may read collected drafts. There are none unless the manifest says so.
   */
  constructor(
    memory: GuestMemory,
    contest: string,
    key: GuestKey,
    collectors: () => readonly NodeId[] = () => [],
    resets: Resets = { organizers: [], earlierSecrets: [] },
  ) {
    this.#collectors = collectors;
    this.#resets = resets;
    this.#secrets =
      key.login === undefined ? [key.secret] : [deriveKey(key.readingSecrets[0], "drafts", contest), key.secret];
    this.prefix = `${DRAFTS}${contest}/${key.signer.id}/`;
    this.#memory = memory;
    this.#contest = contest as ContestId;
    this.#key = key;
  }

  names(): readonly string[] {
    return this.#memory.names(this.prefix).map((place) => place.slice(this.prefix.length));
  }

  isWaiting(): boolean {
    return this.names().some((name) => recordIn(this.#memory, this.prefix + name)?.state === "waiting");
  }

  read(name: string): string | null {
    return this.#own(name)?.text ?? null;
  }

  /** The host's versions of one draft, without merging them. */
  readHeld(signed: readonly string[], name: string): readonly string[] {
    return signed.flatMap((each) => this.#open(each) ?? []).flatMap((each) => (each.name === name ? [each.text] : []));
  }

  /** Returns false if the storage is full. This tab then has the draft, and can still send it. */
  write(name: string, text: string, at = currentTime()): boolean {
    const own = this.#own(name);
    if (own?.text !== text) this.#writeOver(own === undefined ? [] : [own], { name, text, at });
    return !this.#memory.isUnsaved(this.prefix + name);
  }

  /** Keeps the copy that the organizer can read after the end. It does nothing if the contest collects no drafts. */
  collect(problem: string, draft: { language: string; files: unknown; isSubmitted: boolean }, at: number): void {
    if (this.#collectors().length > 0) this.write(collectedName(this.#contest, problem), JSON.stringify(draft), at);
  }

  /** Takes over the drafts that are stored as plain text: those of 0.4.0 and earlier, and those from a fail-over. */
  adoptPlain(): readonly DraftChange[] {
    const names = this.#memory.names("dikast/").filter((name) => contestOfKey(name) === this.#contest);
    return names.map((name) => {
      const [text, before] = [this.#memory.read(name) ?? "", this.read(name)];
      // A full storage may have room for one of the two forms only.
      this.#memory.write(name, null);
      if (!this.write(name, text, Number(/^\{"at":(\d{1,15})/.exec(text)?.[1] ?? 0))) this.#memory.write(name, text);
      return { name, others: before === null || before === text ? [] : [before], isConflict: false };
    });
  }

  /**
   * Combines the host's drafts with this browser's. Of two versions in conflict, the later one becomes the draft.
   * A draft for which `isInUse` is true stays as it is. Whatever the host lacks waits to be sent.
   */
  merge(signed: readonly string[], isInUse: (name: string) => boolean = () => false): readonly DraftChange[] {
    const all = signed.flatMap((each) => this.#open(each) ?? []);
    const recovered = this.#recover();
    const changes = [...new Set([...this.names(), ...all.map(({ name }) => name)])].flatMap((name) => {
      const [own, held] = [this.#own(name), all.filter((each) => each.name === name)];
      const unseen = held.filter(({ edits }) => own === undefined || !includesEdits(own.edits, edits));
      const isHeld = own !== undefined && held.some(({ edits }) => includesEdits(edits, own.edits));
      // It is signed again, because the login may have been reset.
      if (own !== undefined && !isHeld) this.#store(own, "waiting");
      const isContinued = own !== undefined && unseen.some(({ edits }) => includesEdits(edits, own.edits));
      const rivals = [...(own === undefined || isContinued ? [] : [own]), ...unseen].toSorted((a, b) => b.at - a.at);
      const [latest] = rivals;
      if (unseen.length === 0 || latest === undefined) return [];
      const kept = isInUse(name) ? own : latest;
      const others = rivals.map(({ text }) => text).filter((text) => text !== kept?.text);
      const isConflict = others.length > 0;
      if (isInUse(name)) {
        // The host has dropped this version for its continuation, and must have it again.
        if (isContinued && isConflict) this.#writeOver([own], own);
        return { name, others, isConflict };
      }
      if (rivals.length === 1) this.#store(latest, "saved");
      else this.#writeOver(rivals, latest);
      // Teammates share a login, so what was typed here may have been replaced by someone else.
      const wasTypedHere = isContinued && own.edits.at(-1)?.writer === this.#writerOf(name) && own.text !== latest.text;
      return { name, others: wasTypedHere ? [...others, own.text] : others, isConflict };
    });
    return [...changes, ...recovered.filter(({ name }) => !changes.some((change) => change.name === name))];
  }

  /** Encrypts again what an earlier login has left in this browser. */
  #recover(): readonly DraftChange[] {
    const { earlierSecrets } = this.#resets;
    return (earlierSecrets.length === 0 ? [] : this.names()).flatMap((name) => {
      const record = recordIn(this.#memory, this.prefix + name);
      const version = record && this.#open(record.signed, earlierSecrets);
      if (record === undefined || version === undefined) return [];
      this.#store(version, record.state);
      return { name, others: [], isConflict: false };
    });
  }

  #own(name: string): Version | undefined {
    return this.#open(recordIn(this.#memory, this.prefix + name)?.signed ?? "", this.#secrets);
  }

  #open(
    signed: string,
    secrets: readonly Uint8Array[] = [...this.#secrets, ...this.#resets.earlierSecrets],
  ): Version | undefined {
    const body = parseDraft(signed)?.body;
    if (body === undefined) return undefined;
    for (const secret of secrets) {
      const plain = decryptDeterministic(this.#keyFor(body.name, secret), body.box);
      if (plain !== undefined) return { ...body, text: new TextDecoder().decode(plain) };
    }
    return undefined;
  }

  /** A record that was dropped starts again with a new writer, whose edits cannot be mistaken for the earlier ones. */
  #writerOf(name: string): string {
    return recordIn(this.#memory, this.prefix + name)?.writer ?? newWriter();
  }

  #writeOver(earlier: readonly Version[], next: Omit<Version, "edits">): void {
    // An earlier login's record may be unreadable so far, and its edits must not hide these.
    const writer = earlier.length === 0 ? newWriter() : this.#writerOf(next.name);
    const seen = earlier.map(({ edits }) => edits);
    this.#store({ ...next, edits: editsAfter(seen, writer) }, "waiting", writer);
  }

  #store({ name, text, edits, at }: Version, state: DraftRecord["state"], writer = this.#writerOf(name)): void {
    const box = encryptDeterministic(this.#keyFor(name), new TextEncoder().encode(text));
    const sharedKey = this.#sharedKeyFor(name);
    const secret = this.#sharedSecret();
    const draft = { name, edits, at, box, ...(sharedKey && { sharedKey }), ...(secret && { loginSecret: secret }) };
    const body = countersigned({ key: this.#key, contest: this.#contest }, guestDraft, draft);
    const signed = toBase64(encodeMessage(signMessage(this.#key.signer, this.#contest, GUEST_DRAFT_KIND, body)));
    this.#memory.write(this.prefix + name, JSON.stringify({ writer, signed, at, state } satisfies DraftRecord));
  }

  #sharedKeyFor(name: string): Uint8Array | undefined {
    const collectors = name.startsWith(collectedName(this.#contest, "")) ? this.#collectors() : [];
    if (collectors.length === 0) return undefined;
    return this.#sealed(name, collectors, this.#keyFor(name));
  }

  #sharedSecret(): Uint8Array | undefined {
    const [{ organizers }, { login, signer }] = [this.#resets, this.#key];
    if (login === undefined || organizers.length === 0) return undefined;
    return this.#sealed(
      "",
      organizers,
      encode(loginSecret, { type: "drafts", team: signer.id, secret: this.#secrets[0] }),
    );
  }

  #sealed(name: string, readers: readonly NodeId[], plain: Uint8Array): Uint8Array {
    const id = `${name} ${readers.join()}`;
    const sharedKey = this.#sharedKeys.get(id) ?? this.#key.box.seal(readers, plain);
    this.#sharedKeys.set(id, sharedKey);
    return sharedKey;
  }

  #keyFor(name: string, secret = this.#secrets[0]): Uint8Array {
    return deriveKey(secret, "draft", JSON.stringify([this.#contest, name]));
  }
}

/**
 * Up to 0.4.0, drafts named no owner. They go to the key that was last used in their contest. 0.3.0 and earlier
 * remembered one contest only, and for the others `fallback` is used.
 */
export function migrateDrafts(memory: GuestMemory, fallback: string | null = null): void {
  for (const contest of new Set(memory.names("dikast/").flatMap((name) => contestOfKey(name) ?? []))) {
    const key = keyIn(memory.read(nameIn(contest, "key")) ?? fallback ?? "");
    if (key !== undefined) new Drafts(memory, contest, key).adoptPlain();
  }
}
