/** The column headings that school systems, learning platforms and forms export, by language and meaning. */
import type { RosterColumn } from "../rules/roster/index.ts";

export type Heading =
  | Exclude<RosterColumn, "ignore">
  /** A last name if the list also has first names. */
  | "name"
  | "middle-name"
  /** A first name if the list has no other. */
  | "preferred-name"
  | "role"
  /** Known to have no meaning for a contest. */
  | "other";

const CONTESTANT_NOUNS = `student students pupil pupils participant contestant competitor member teammate captain learner
  schuler schulerin schulerinnen schulername teilnehmer teilnehmerin teilnehmende mitglied alumno alumna alumnoa alumnos
  estudiante participante integrante miembro eleve etudiant membre aluno aluna studente alunno leerling elev uczen ogrenci
  họcsinh thísinh thànhviên namasiswa ученик участник учень`;
/** These are headings only together with a word for an address. */
const CONTESTANT_OWNERS =
  "schulers teilnehmers estudante ученика учащегося участника студента 学生 學生 选手 生徒 参加者";

/** Spaces, digits, punctuation, accents and letter case do not count. A field's own heading need not be listed. */
export const HEADING_WORDS = {
  team: `team teams teamname displayname equipo equipe equipa mannschaft mannschaftsname squadra druzyna zespol takım
    csapat echipa joukkue tym tênđội команда названиекоманды 队名 队伍 队伍名称 隊名 チーム チーム名 팀 팀명 팀이름`,
  name: "name names nom nombre nombres nome naam namn navn nimi nev nama имя імя име 名字 اسم الاسم نام שם όνομα ชื่อ",
  person: `${CONTESTANT_NOUNS} fullname nombrecompleto nomecompleto nomcomplet họtên họvàtên namalengkap adsoyad
    adısoyadı ονοματεπώνυμο фио піб 姓名 学生姓名 學生姓名 氏名 名前 이름 성명`,
  "first-name": `firstname firstnames first givenname givennames forename forenames vorname vornamen prenom prenoms
    voornaam imie imiona fornamn fornavn etunimi jmeno meno keresztnev prenume nombredepila primernombre primeironome
    namadepan adı isim tên שםפרטי الاسمالأول 名`,
  "middle-name": "middlename middlenames middle segundonombre zweitervorname tênđệm отчество побатькові",
  "preferred-name": "rufname roepnaam preferredname preferredfirstname tilltalsnamn",
  "last-name": `lastname lastnames last surname surnames familyname nachname familienname zuname langname apellido
    apellidos apellidopaterno apellidomaterno nomdefamille cognome sobrenome apelido apelidos cognoms achternaam
    tussenvoegsel nazwisko efternamn etternavn efternavn sukunimi prijmeni priezvisko vezeteknev prezime priimek nume
    namabelakang soyad soyadı soyisim họ họđệm họlót họvàtênđệm họvàtênlót επώνυμο фамилия прізвище שםמשפחה
    اسمالعائلة نامخانوادگی นามสกุล 姓 성`,
  members: `members teammembers participants mitglieder teammitglieder miembros integrantes membres membros участники
    составкоманды 队员`,
  username: `username user login loginname userid loginid sisloginid account handle benutzername benutzer anmeldename
    usuario nombredeusuario nomedeusuario identifiant nomdutilisateur nomeutente gebruikersnaam kullanıcıadı
    tênđăngnhập tàikhoản логин имяпользователя 用户名 账号`,
  email: `email emails emailaddress mail emailadresse mailadresse mailaddress correo direccionelectronica courriel mel
    adresseelectronique courrierelectronique correioeletronico correioelectronico enderecoeletronico eposta почта почты
    электронныйадрес эладрес емейл имейл 邮箱 邮件 郵箱 郵件 电邮 電郵 メール`,
  language: "language lang locale sprache idioma langue язык 语言 言語",
  password: `password pass pwd pin passwort kennwort contrasena clave motdepasse senha wachtwoord haslo heslo sifre
    parola mậtkhẩu пароль 密码 密碼 パスワード 비밀번호`,
  category: `category class classroom homeroom group groups section form year klasse gruppe gruppen kategorie
    kurs categoria clase grupo grupos curso seccion classe groupe groupes categorie turma gruppo gruppi klas groep groepen
    klass klasa grupa grupy trida osztaly luokka kelas sınıf sınıfı sube lớp τμήμα класс клас группа группы
    כיתה الصف کلاس 班级 班級 クラス 반`,
  organization: `organization organisation institution institute affiliation school highschool university college
    company club schule schulname hochschule organizacion institucion escuela colegio centro centroeducativo universidad
    ecole etablissement universite escola instituicao universidade scuola szkola skola okul sekolah trường школа вуз
    学校 學校 학교`,
  country: "country countrycode land pais pays paese kraj ulke страна 国家",
  unofficial: "unofficial outofcompetition inoffiziell außerkonkurrenz nooficial fueradeconcurso horsconcours",
  "icpc-id": "icpcid icpcteamid",
  label: "label teamlabel",
  room: "room roomnumber roomno raum sala salle",
  seat: "seat seatnumber seatno sitzplatz asiento",
  role: "role roles rolle rollen rol papel ruolo роль",
  other: `id no nr number numero nummer code sis stt idnumber timestamp date birthday birth dateofbirth geburtsdatum age
    gender sex geschlecht notes note comment comments remarks bemerkung phone mobile address city town ort size
    shirt status grade score points nickname coach teacher lehrer lehrkraft profesor professor tutor mentor
    advisor instructor supervisor parent guardian mother father contact ngàysinh giớitính номер 学号 序号`,
} satisfies Partial<Record<Heading, string>>;

/** Without their accents, these would be common names. */
export const WORDS_WITH_ACCENTS: ReadonlySet<string> = new Set(["họ", "tên", "trường", "adı", "lớp"]);

/** Lists with these headings are in a language that puts the family name first. */
export const FAMILY_NAME_FIRST = /^(?:họ|vezetéknév)/i;

/** Words that a longer heading may have besides those above, as in "What is the name of your school?". */
export const FILLER_WORDS = `what which is are enter please the of your you s and called attend in from full legal official
  required optional second third fourth st nd rd th de del la do da du des der l d y e et und i ve và и primer segundo completo`;

/** Words that the heading of a pupil's own address may have, as in "Personal email ID" or "Адрес электронной почты". */
export const ADDRESS_WORDS = `address addresses id personal private own primary secondary alternative alternate gmail if any
  adresse privat privater personliche eigene deine ihre schulische optionale freiwillig
  direccion electronico institucional tu su opcional obligatorio
  electronique personnel personnelle scolaire votre ton facultatif obligatoire
  endereco pessoal seu obrigatorio
  адрес эл электронная электронной личная личной личный ваш ваша необязательно
  地址 电子 電子 个人 個人 本人 联系 的 必填 选填 アドレス の 必須 任意 ${CONTESTANT_OWNERS}`;

/** Words which say that a column is about a contestant. */
export const CONTESTANT_WORDS = `${CONTESTANT_NOUNS} ${CONTESTANT_OWNERS} ${HEADING_WORDS.members}`;

/** Words which say that a column is about an adult. They are no headings alone, because some are also names. */
export const ADULT_WORDS = `parent parents guardian guardians carer caregiver mother father mom mum dad coach coaches teacher
  teachers tutor mentor advisor adviser instructor supervisor professor emergency
  carers caregivers mothers fathers tutors mentors advisors advisers instructors supervisors kin
  grandmother grandfather grandparent grandparents representative notfallkontakt lehrperson lehrpersonen
  eltern elternteil erziehungsberechtigte erziehungsberechtigter erziehungsberechtigten sorgeberechtigte mutter vater
  lehrer lehrers lehrerin lehrkraft betreuer betreuerin trainer trainerin
  padre padres madre tutora tutores apoderado acudiente profesor profesora docente maestro maestra entrenador entrenadora
  pere mere tuteur tutrice responsable enseignant enseignante professeur entraineur encadrant
  pai pais mae responsavel responsaveis encarregado professora treinador treinadora tecnico orientador
  родитель родителя родители родителей мать матери мама мамы отец отца папа папы опекун опекуна представителя учитель
  учителя преподаватель преподавателя тренер тренера руководитель руководителя наставник наставника
  家长 家長 监护人 父 母 教练 老师 教师 保護者 先生 教員 担任 顧問 コーチ 監督`;
