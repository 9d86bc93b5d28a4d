import type { memberTexts } from "../../en/organizer/members.ts";
import { counted } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

export const members: Translation<typeof memberTexts> = {
  count: (count) => counted(count, "miembro"),
  rounds: "Rondas",
  problems: "Problemas",
  round: (number) => `Ronda ${number}`,
  noRounds: "Este club aún no tiene rondas.",
  hasNode: "participa con un nodo",
  people: "Miembros",
  rename: "Renombrar el club",
  delete: "Eliminar el club",
  deleteMore: "Se elimina la lista, con los accesos de quienes no estén en otro club o clase.",
  takePart: (count) => `Miembros que participarán: ${count}. Sus accesos sirven en todas las rondas.`,
  noPeople: "Quien participa en una ronda pasa a ser miembro. También puedes importar una lista.",
  peopleMore:
    "Los cambios se aplican a todas las rondas. Los nuevos miembros aparecen aquí cuando termina su primera ronda. Si alguien ha olvidado su contraseña, muéstrasela o restablécela.",
  resetMore:
    "La contraseña anterior deja de servir en todas las rondas, y el miembro debe volver a entrar con la nueva. Sus resultados se conservan.",
  moveMore: "El miembro conserva su acceso, sus resultados y su plaza en las rondas que ya han empezado.",
  moveTo: "Nuevo club o clase",
  counted: "Rondas que cuentan",
  noContests: "Aún no ha empezado ninguna ronda.",
  bookMore: "Los miembros ven una ronda en su clasificación cuando ha terminado y no está congelada.",
};
