import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "Algunos datos de esta máquina estaban dañados.",
  repairing: "Esta máquina está recuperando datos perdidos. Hasta que termine, pueden faltar envíos y resultados.",
  damagedKept: (folder) => `Los archivos dañados se guardan en ${folder}.`,
  acceptLoss: "Continuar sin los datos que faltan",
  acceptLossMore:
    "No contarán los envíos y resultados que no tenga ninguna máquina en marcha. Si puedes, inicia antes las otras máquinas o usa una copia de seguridad.",
  close: "Entendido",
  ownDelayed: (claimed, received) =>
    `Enviaste a las ${claimed}, pero nadie pudo confirmar esa hora, así que el envío cuenta a las ${received}. La organización puede aceptar la hora anterior.`,
  given: "Trabajo aportado",
  used: "Trabajo usado",
  ownWork: (given, used) =>
    `Tu máquina ha aportado ${given} de evaluación y tus envíos han usado ${used}. Con mucha carga, se evalúa primero a quienes aportan tanto como usan. No afecta a la puntuación.`,
};
