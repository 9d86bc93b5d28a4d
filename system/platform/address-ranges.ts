/** Lists of IP addresses, as in `10.1.0.0/16, 192.168.1.20-192.168.1.60, 2001:db8::7`. */
import { BlockList, isIP } from "node:net";
import { expectError } from "../errors/index.ts";

export const ADDRESS_RANGES_SYNTAX = "addresses and ranges such as 10.1.0.0/16 or 192.168.1.20-192.168.1.60";

const familyOf = (address: string): "ipv4" | "ipv6" => (isIP(address) === 6 ? "ipv6" : "ipv4");

export class AddressRanges {
  /** The entries, separated by commas. */
  readonly text: string;
  /** The first entry that is not a range. Such an entry matches nothing. */
  readonly invalid: string | undefined;
  readonly #list = new BlockList();

  constructor(text: string) {
    const entries = text.replaceAll(/ ?[-–] ?/g, "-").match(/[^\s,;]+/g) ?? [];
    this.text = entries.join(", ");
    for (const entry of entries) if (!this.#add(entry)) this.invalid ??= entry;
  }

  has(address: string): boolean {
    return isIP(address) !== 0 && this.#list.check(address, familyOf(address));
  }

  #add(entry: string): boolean {
    const [, first = "", prefix, last = first] = /^([^/-]+)(?:\/(\d{1,3})|-(.+))?$/.exec(entry) ?? [];
    if (isIP(first) === 0 || isIP(last) !== isIP(first)) return false;
    try {
      if (prefix === undefined) this.#list.addRange(first, last, familyOf(first));
      else this.#list.addSubnet(first, Number(prefix), familyOf(first));
      return true;
    } catch (error) {
      // The prefix is too long, or the range runs backwards.
      expectError(error, "ERR_OUT_OF_RANGE", "ERR_INVALID_ARG_VALUE", "ERR_INVALID_ARG_TYPE", "ERR_INVALID_ADDRESS");
      return false;
    }
  }
}
