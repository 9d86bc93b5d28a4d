/** Recognizes the column headings of class lists, in the languages that school systems and forms export. */
import type { RosterColumn } from "../../contest/roster/index.ts";

/** Written as {@link folded} gives them. `name` is a last name if the list also has first names. */
const HEADINGS: Readonly<Record<Exclude<RosterColumn, "ignore"> | "name" | "email" | "other", string>> = {
  team: "team teams teamname displayname equipo nombredelequipo equipe mannschaft squadra druzyna команда 队名 队伍 チーム名 팀명",
  name: "name names nom nombre nome naam имя 名字",
  person:
    "fullname student students studentname studentsname pupil pupils pupilname participant contestant member teammember " +
    "schuler schulerin alumno alumna alumnoa estudiante nombrecompleto apellidosynombre nombreyapellidos eleve aluno " +
    "фио ученик участник 姓名 氏名 名前 이름 성명",
  "first-name": "firstname first givenname forename vorname prenom voornaam imie fornamn 名",
  "last-name":
    "lastname last surname familyname nachname familienname apellido apellidos nomdefamille cognome sobrenome " +
    "achternaam nazwisko efternamn фамилия 姓 성",
  members: "members teammembers mitglieder miembros integrantes membres участники 队员",
  username:
    "username user login loginname userid loginid account handle benutzername benutzer usuario nombredeusuario " +
    "identifiant nomdutilisateur gebruikersnaam логин 用户名 账号",
  email: "email emailaddress mail emailadresse correo correoelectronico direcciondecorreo courriel",
  password: "password pass pwd pin passwort kennwort contrasena clave motdepasse senha wachtwoord haslo пароль 密码",
  category:
    "category class group groups division section form year klasse gruppe kategorie kurs categoria clase grupo curso " +
    "classe groupe categorie turma klas klasa класс группа 班级 クラス 반",
  organization:
    "organization organisation institution affiliation school university college company club schule hochschule " +
    "organizacion institucion escuela colegio centro universidad ecole etablissement escola школа вуз 学校 학교",
  country: "country countrycode land pais pays страна 国家",
  unofficial: "unofficial outofcompetition inoffiziell außerkonkurrenz nooficial fueradeconcurso horsconcours",
  other: "id no nr number studentid studentnumber idnumber timestamp birthday dateofbirth gender notes comment",
};
type Heading = keyof typeof HEADINGS;

const BY_TEXT: ReadonlyMap<string, Heading> = new Map(
  Object.entries(HEADINGS).flatMap(([heading, texts]) =>
    texts.split(" ").map((text) => [folded(text), heading as Heading] as const),
  ),
);

/** `Member 2 (optional)` and `member` are the same heading. */
function folded(text: string): string {
  const plain = text.slice(0, 100).normalize("NFKD").toLowerCase();
  return plain.replaceAll(/\([^()]*\)|\P{L}/gu, "");
}

export function countHeadings(cells: readonly string[]): number {
  return cells.filter((cell) => BY_TEXT.has(folded(cell))).length;
}

export function columnsOfHeadings(cells: readonly string[]): readonly RosterColumn[] {
  const headings = cells.map((cell) => BY_TEXT.get(folded(cell)));
  const has = (heading: Heading): boolean => headings.includes(heading);
  const columnOf = (heading: Heading | undefined): RosterColumn => {
    if (heading === undefined || heading === "other") return "ignore";
    // A username is printed on a card and typed on a phone, so a short generated one beats an address.
    if (heading === "email") return has("password") && !has("username") ? "username" : "ignore";
    if (heading !== "name") return heading;
    if (has("first-name") !== has("last-name")) return has("first-name") ? "last-name" : "first-name";
    return has("members") && !has("team") ? "team" : "person";
  };
  const columns = headings.map(columnOf);
  const isSplit = columns.includes("first-name") && columns.includes("last-name");
  return columns.map((column, index) => {
    if (column === "person") return isSplit ? "ignore" : column;
    return columns.indexOf(column) === index ? column : "ignore";
  });
}
