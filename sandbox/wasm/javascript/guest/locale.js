// What Node's ICU does for English: `localeCompare`, `toLocaleString`, `Intl.Collator` and `Intl.NumberFormat`.
(() => {
  const { compareByRank } = internal.host;

  /** Warns about a locale or an option that would have another result in Node. Node reads "fullwide" as English. */
  function checkSupport(what, locales, options, known) {
    const locale = [locales].flat()[0] ?? "en";
    if (!/^(?:en(?:-us|-en)?|fullwide|default)$/i.test(locale)) internal.differs(`${what} treats the locale "${locale}" as "en-US"`);
    for (const key in options) if (!known.includes(key)) internal.differs(`${what} ignores the option "${key}"`);
  }

  /** The order of ASCII, and of the usual accents, in Unicode's root collation. */
  const ORDER = "\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";
  const ACCENTS = "\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335";
  const RANKS = String.fromCharCode(...Array.from({ length: 256 }, (_, code) => ORDER.indexOf(String.fromCharCode(code).toLowerCase()) + 1));
  const EXPANSIONS = { ß: "s\u036fs", æ: "a\u036fe", œ: "o\u036fe", ø: "o\u0338", ł: "l\u0335", đ: "d\u0335" };
  /** Greek, Russian and Hangul letters are in the order of their code points. */
  const IN_CODE_ORDER = /[α-ρσ-ωа-я\u1100-\u11ff]/;

  /** Three lists of weights: letters, accents and case. */
  function sortKey(text, { numeric, caseFirst }) {
    const [letters, accents, cases] = [[], [], []];
    const decomposed = text.normalize("NFD").replace(/и\u0306/gi, (letter) => letter.normalize());
    for (const token of decomposed.match(numeric ? /\d+|[^]/gu : /[^]/gu) ?? []) {
      const lower = token.toLowerCase();
      const isNumber = numeric && /\d/.test(token);
      if (isNumber) letters.push(ORDER.indexOf("0"));
      for (const part of isNumber ? [token] : (EXPANSIONS[lower] ?? lower)) {
        const code = part.codePointAt(0);
        if (code >= 0x300 && code < 0x370) accents.push(ACCENTS.indexOf(part) + 1 || code);
        else if (code >= 0xa0 || RANKS.charCodeAt(code) > 0) {
          if (code >= 0xa0 && !IN_CODE_ORDER.test(part)) internal.differs("localeCompare orders some of these characters by their code points");
          letters.push(isNumber ? BigInt(token) : code < 128 ? ORDER.indexOf(part) : code);
          accents.push(0);
          cases.push((token !== lower) !== (caseFirst === "upper"));
        }
      }
    }
    return [letters, accents, cases];
  }

  const LEVELS = { base: [0], accent: [0, 1], case: [0, 2], variant: [0, 1, 2] };
  function collate(a, b, options = {}) {
    const keys = [sortKey(a, options), sortKey(b, options)];
    for (const level of LEVELS[options.sensitivity ?? "variant"]) {
      const [x, y] = [keys[0][level], keys[1][level]];
      for (let i = 0; i < x.length || i < y.length; i += 1) if (x[i] !== y[i]) return (x[i] ?? -1) < (y[i] ?? -1) ? -1 : 1;
    }
    return 0;
  }

  function comparer(locales, options) {
    checkSupport("localeCompare", locales, options, ["numeric", "sensitivity", "caseFirst"]);
    return (a, b) => (options === undefined ? compareByRank(a, b, RANKS) : undefined) ?? collate(`${a}`, `${b}`, options);
  }

  const NUMBER_OPTIONS = ["useGrouping", "minimumIntegerDigits", "minimumFractionDigits", "maximumFractionDigits", "maximumSignificantDigits"];

  /** Unlike `toFixed`, it rounds the shortest decimal form, so 1.005 becomes 1.01. */
  function formatNumber(value, locales, options = {}) {
    const isPercent = options.style === "percent";
    const isMoney = options.style === "currency" && options.currency === "USD";
    checkSupport("number formatting", locales, options, isPercent || isMoney || options.style === "decimal" ? [...NUMBER_OPTIONS, "style", "currency"] : NUMBER_OPTIONS);
    const decorate = (text) => `${value < 0 || Object.is(value, -0) ? "-" : ""}${isMoney ? "$" : ""}${text}${isPercent ? "%" : ""}`;
    if (typeof value === "number" && !Number.isFinite(value)) return decorate(Number.isNaN(value) ? "NaN" : "∞");

    const [, whole, fraction = "", exponent = 0] = /(\d+)(?:\.(\d+))?(?:e(.+))?/.exec(value);
    const digits = BigInt(whole + fraction);
    const decimals = fraction.length - Number(exponent) - (isPercent ? 2 : 0);
    let fewest = Number(options.minimumFractionDigits ?? Math.min(isMoney ? 2 : 0, options.maximumFractionDigits ?? 2));
    let most = Number(options.maximumFractionDigits ?? Math.max(fewest, isMoney ? 2 : isPercent ? 0 : 3));
    if (options.maximumSignificantDigits !== undefined) [fewest, most] = [0, options.maximumSignificantDigits - String(digits).length + decimals];

    const unit = 10n ** BigInt(Math.abs(decimals - most));
    const rounded = (decimals > most ? (digits + unit / 2n) / unit : digits * unit) * 10n ** BigInt(Math.max(0, -most));
    const text = String(rounded).padStart(Math.max(0, most) + (options.minimumIntegerDigits ?? 1), "0");
    const point = text.length - Math.max(0, most);
    const isGrouped = options.useGrouping ?? true;
    const before = text.slice(0, point).replace(/\B/g, (_, at) => (isGrouped && (point - at) % 3 === 0 ? "," : ""));
    const after = text.slice(point).replace(/0+$/, "").padEnd(fewest, "0");
    return decorate(after === "" ? before : `${before}.${after}`);
  }

  const WEEKDAYS = "Sunday Monday Tuesday Wednesday Thursday Friday Saturday".split(" ");
  const MONTHS = "January February March April May June July August September October November December".split(" ");
  const dayOf = (date) => `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`;
  const timeOf = (date) => `${date.getHours() % 12 || 12}${date.toISOString().slice(-11, -5)} ${date.getHours() < 12 ? "AM" : "PM"}`;

  /** The default form, or only the name of the weekday or month. */
  function formatDate(date, locales, options, parts) {
    if (Number.isNaN(date.getTime())) return "Invalid Date";
    const named = ["weekday", "month"].find((key) => parts[0] === dayOf && ["long", "short"].includes(options?.[key]));
    checkSupport("date formatting", locales, options, [named, options?.timeZone === "UTC" && "timeZone"]);
    if (named === undefined) return parts.map((part) => part(date)).join(", ");
    const name = named === "weekday" ? WEEKDAYS[date.getDay()] : MONTHS[date.getMonth()];
    return options[named] === "short" ? name.slice(0, 3) : name;
  }

  internal.define(String.prototype, {
    localeCompare(other, locales, options) {
      if (locales !== undefined || options !== undefined) return comparer(locales, options)(this, other);
      return compareByRank(this, other, RANKS) ?? collate(`${this}`, `${other}`);
    },
  });
  for (const type of [Number, BigInt]) {
    internal.define(type.prototype, {
      toLocaleString(locales, options) {
        return formatNumber(this.valueOf(), locales, options);
      },
    });
  }
  for (const [name, ...parts] of [["toLocaleString", dayOf, timeOf], ["toLocaleDateString", dayOf], ["toLocaleTimeString", timeOf]]) {
    internal.define(Date.prototype, {
      [name](locales, options) {
        return formatDate(this, locales, options, parts);
      },
    });
  }
  // These work with and without `new`.
  function Collator(locales, options) {
    return { compare: comparer(locales, options) };
  }
  function NumberFormat(locales, options) {
    return { format: (value) => formatNumber(typeof value === "bigint" || /^-?[1-9]\d{15,}$/.test(value) ? BigInt(`${value}`) : Number(value), locales, options) };
  }
  function DateTimeFormat(locales, options) {
    return { format: (date = Date.now()) => formatDate(new Date(date), locales, options, [dayOf]) };
  }
  internal.define(globalThis, { Intl: { Collator, NumberFormat, DateTimeFormat } });
})();
