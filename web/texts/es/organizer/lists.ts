import type { listTexts } from "../../en/organizer/lists.ts";
import type { Translation } from "../../translated.ts";

export const lists: Translation<typeof listTexts> = {
  disclosure: {
    fields: {
      name: "nombres",
      members: "integrantes",
      category: "categorías",
      organization: "organizaciones",
      country: "países",
      division: "divisiones",
      icpcId: "ID del ICPC",
      externalId: "ID externos",
      label: "etiquetas",
      room: "salas",
      seat: "puestos",
    },
    logins: "datos de acceso",
    shown: (fields) => `Datos públicos en el concurso: ${fields}.`,
    kept: (fields) => `Solo la organización ve: ${fields} y las demás columnas.`,
    noDivision: "los equipos sin división",
    ranked: (names, more) => `Se clasifican por separado: ${names}${more > 0 ? ` y ${more} más` : ""}.`,
  },
  questions: "¿Quién es quién?",
  questionsMore:
    "No se guarda nada hasta decidir estas filas. Los resultados y la contraseña siguen con la persona elegida.",
  reasons: {
    unclear: "Los datos no señalan a una sola persona.",
    username: "Este nombre de usuario es de otra persona, que recibiría otro.",
    "other-class": "Esto renombraría o trasladaría a alguien de otra clase.",
  },
  someoneNew: "Una persona nueva",
  suggested: "sugerencia",
  acceptAll: "Aceptar las sugerencias",
  undoImport: (name) => `Deshacer la importación en ${name}`,
  undoMerge: (name) => `Deshacer la fusión de ${name}`,
  undoQuestion: (time) =>
    `¿Deshacer el cambio del ${time}? Las personas añadidas salen de la clase. No se pierde ningún resultado.`,
  exportFor: (platform) => `Para ${platform}`,
  undoEffects: { leave: "Salen de la clase:", return: "Vuelven:", revert: "Recuperan sus datos anteriores:" },
};
