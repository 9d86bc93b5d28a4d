import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "Ein Teil deiner Arbeit existiert nur in diesem Browser. Lass diese Seite offen, bis er gesendet wurde.",
  noReload: "Lade diese Seite nicht neu.",
  save: "Als Datei speichern",
  saved: "Gib diese Datei deiner Lehrkraft oder den Veranstaltern. Wenn du deinen Code änderst, speichere sie erneut.",
};
