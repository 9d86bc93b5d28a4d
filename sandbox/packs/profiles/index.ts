/** Which languages a problem needs, and their judge profiles. This reads no pack, so browsers can load it. */
export { packProfileOf, programLanguagesOf } from "../../with-packs.ts";
