/** Licences such as CC BY and MIT require every copy to keep its copyright and licence notices. */

const NOTICE = /^[\s%]*(?:copyright\b|©|SPDX-[\w-]+:|licen[cs]e:|licensed under\b)/i;
const LICENCE_FILE = /(?:^|\/)(?:LICEN[CS]E(?:-\w+)?|COPYING|NOTICE|[Ll]icen[cs]e)(?:\.txt|\.md)?$/;

/** Whether this line of a comment must stay. */
export function isLegalNotice(line: string): boolean {
  return NOTICE.test(line);
}

export function isLicenceFile(path: string): boolean {
  return LICENCE_FILE.test(path);
}
