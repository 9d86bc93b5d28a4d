import type { confirmationTexts } from "../../en/organizer/confirmations.ts";
import { counted } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

export const confirmations: Translation<typeof confirmationTexts> = {
  progress: "Veredictos confirmados",
  count: (confirmed, verdicts) =>
    `Tus máquinas han confirmado ${confirmed} de ${verdicts} ${verdicts === 1 ? "veredicto" : "veredictos"}.`,
  corrected: (count) => (count === 1 ? "Se corrigió 1 veredicto." : `Se corrigieron ${count} veredictos.`),
  waiting: {
    runs: (time) => `Para finalizar hay que esperar al resto, que tardará aproximadamente ${time}.`,
    "other-machines": (time) =>
      `Solo tus otras máquinas pueden ejecutar el resto, que tardará aproximadamente ${time}.`,
    sources: () =>
      "Para finalizar hay que esperar a que llegue el código que falta desde las máquinas de los participantes.",
    log: (time) =>
      `Las máquinas de los participantes que registran los resultados no responden. Esta máquina las relevará en aproximadamente ${time}.`,
  },
  checking: (done, total) => `Comprobando los resultados finales: ${done} de ${counted(total, "equipo")}.`,
  stuck: "Estos no se pueden confirmar por ahora:",
  skip: "Finalizar sin las confirmaciones que faltan. Un veredicto falso podría quedar como definitivo.",
  corrections: "Veredictos corregidos",
  correctionsMore:
    "Una de tus máquinas volvió a ejecutar estos envíos y obtuvo otro resultado, que es el que cuenta ahora.",
  signedBy: (names) => `El veredicto falso lleva la firma de ${names}.`,
  noLiars: "Los resultados proceden de entornos distintos o de tiempos medidos, así que no se acusa a nadie.",
  toReview: (count) => (count === 1 ? "veredicto corregido" : "veredictos corregidos"),
};
