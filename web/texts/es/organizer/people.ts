import type { peopleTexts } from "../../en/organizer/people.ts";
import { counted } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

const persons = (count: number): string => counted(count, "persona");

export const people: Translation<typeof peopleTexts> = {
  title: "Clases y clubes",
  size: (members, contests) => `${persons(members)} · ${counted(contests, "concurso")}`,
  book: { class: "Libro de calificaciones", club: "Clasificación" },
  people: "Personas",
  create: "Nueva clase o club",
  kinds: {
    class: "Una clase tiene calificaciones, y solo tus ordenadores conocen los nombres.",
    club: "Un club tiene una clasificación, y todos los ordenadores de un concurso conocen los nombres.",
  },
  name: "Nombre",
  save: "Guardar",
  rename: "Cambiar el nombre",
  delete: "Eliminar",
  deleteMore: "Se elimina la lista, con los accesos de quienes no están en otra clase.",
  group: (count) => `Agrupar ${counted(count, "concurso anterior", "concursos anteriores")}…`,
  groupTitle: "Agrupar los concursos en clases",
  groupMore: "Los concursos que comparten la mayoría de sus personas forman una clase. Sus resultados no cambian.",
  groupNow: "Agruparlos",
  wait: "Espera primero a la vista previa.",
  belongsTo: "Clase o club",
  none: "Ninguno",
  unknown: "Este ordenador no tiene la clase que indica contest.yaml. Elige otra.",
  takePart: (count) => `Participantes: ${persons(count)}. Sus accesos sirven en todos los concursos de esta clase.`,
  newClass: (name) => `Clase nueva: ${name}`,
  changesIn: (name) => `Cambios en ${name}`,
  otherColumn: "ID u otro dato",
  change: "Cambio",
  changes: {
    added: "Recibe un acceso nuevo",
    joined: "Se une con el acceso que ya tiene",
    moved: "Viene de",
    renamed: "Se llamaba",
    changed: "Cambian otras columnas",
    left: "Se va y conserva los resultados",
  },
  noChanges: "La lista tiene las mismas personas que la clase.",
  keepsPasswords: "Todos conservan su contraseña. Los cambios se aplican a todos los concursos de esta clase.",
  addPeople: (count) => `Añadir ${persons(count)}`,
  update: "Actualizar la clase",
  imported: "La lista se ha importado.",
  add: "Añadir una persona",
  noPeople: "Importa una lista de clase (CSV, Excel o LibreOffice) y cada persona recibirá un acceso.",
  peopleMore:
    "Los cambios se aplican a todos los concursos de esta clase. Imprime las tarjetas de acceso en la página de invitación de cualquiera de ellos.",
  showPasswords: "Mostrar las contraseñas",
  tasks: { edit: "Editar", reset: "Restablecer el acceso", move: "Trasladar", merge: "Fusionar", erase: "Borrar" },
  statuses: { left: "se ha ido", unlisted: "no está en la lista" },
  resetMore:
    "La contraseña anterior deja de servir en todos los concursos y se cierra la sesión en sus dispositivos. Su trabajo se conserva.",
  newPassword: "Contraseña nueva (déjala vacía para generar una)",
  moveMore: "La persona conserva su acceso, sus resultados y su plaza en los concursos que ya han empezado.",
  moveTo: "Clase nueva",
  nowhere: "Ninguna, solo se va",
  stays: (name) => `Seguir también en ${name}`,
  mergeMore: (name) =>
    `Los resultados de ${name} pasan a la persona que elijas, que conserva su nombre y su acceso. En cada problema cuenta el mejor resultado. Se puede deshacer hasta la próxima importación o fusión.`,
  mergeInto: "Es la misma persona que",
  eraseMore:
    "Se eliminan de todas las clases y sus concursos en este ordenador el nombre, las columnas de la lista, el acceso, las notas, los borradores y los programas de la persona. También se vacía replaced-files/.",
  eraseKeeps:
    "Los registros firmados conservan los veredictos, las horas, las preguntas y los comentarios. Las copias de seguridad, los archivos exportados y los otros ordenadores conservan lo que tienen.",
  namedIn: (contest) => `El registro firmado de ${contest} conserva el nombre hasta que elimines ese concurso.`,
  listedIn: (file) => `${file} conserva lo que tiene sobre esta persona.`,
  eraseSure: "Entiendo que no se puede deshacer",
  counted: "Concursos que cuentan",
  noContests: "Aún no ha empezado ningún concurso. Cuando crees uno, elige esta clase en la lista de clase.",
  bookMore: "Pulsa el nombre de un concurso para poner notas, contar entregas tardías o eximir a alguien.",
  total: "Total",
  percent: "Porcentaje",
  penalty: "Penalización",
  outOf: (points) => `sobre ${points}`,
  flags: {
    late: "con retraso",
    excused: "exento",
    missing: "sin entregar",
    disqualified: "descalificado",
    "not-due": "aún en plazo",
    pending: "entregado",
    dropped: "no cuenta",
    marked: "tu nota",
  },
  marks: "Notas",
  showMarks: "Ver y cambiar las notas",
  marksMore:
    "Pulsa los puntos para poner una nota, contar una entrega tardía o eximir a alguien. La clasificación no cambia.",
  allOf: (name) => `Todos los resultados de ${name}`,
  decisions: {
    none: "Usar el resultado evaluado",
    mark: "Poner una nota",
    late: "Contar la entrega tardía",
    excused: "Eximir: no cuenta para el máximo",
  },
  points: "Puntos",
  allProblems: "Para todos los problemas de este concurso",
  isMark: "Esta es la nota del problema, sin importar lo que obtengan otros envíos",
  lateWork: "Entregas tardías",
  lateRule: (deduction) =>
    deduction === null
      ? "Las entregas tardías solo cuentan donde tú lo indiques."
      : deduction === 0
        ? "Las entregas tardías cuentan por completo."
        : `Las entregas tardías cuentan, menos un ${deduction} %.`,
  lateMore: "Se aplica a todos, también a las entregas futuras. Los puntos obtenidos a tiempo nunca se reducen.",
  lateFacts: (time, points) => `La entrega tardía vale ${points}. Último envío: ${time}`,
  deduction: "Descuento en porcentaje",
  countLate: "Contar las entregas tardías",
  ignoreLate: "No contarlas",
  dueDate: "O elige una fecha de entrega",
  setDueDate: "Fijar",
};
