import type { boardTexts } from "../en/board.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("fr");

export const board: Translation<typeof boardTexts> = {
  hiddenBoard: "Le classement est masqué jusqu’à ce que les organisateurs le dévoilent.",
  ownResults: "Voir vos résultats",
  provisional: "Ces résultats sont provisoires. Les tests finaux ont lieu après la fin.",
  title: "Classement",
  name: "Nom",
  searchName: "Chercher un nom",
  favourites: "Favoris",
  favourite: (team) => `Favori : ${team}`,
  wall: "Projecteur",
  rank: "Rang",
  points: "Points",
  nobody: "Aucun résultat.",
  first: "Première résolution",
  solved: "Résolu",
  upsolved: "après la fin",
  after: (time) => `à ${time},`,
  tries: (count) => plural(count, { one: "# tentative", other: "# tentatives" }),
  pending: (count) => `${count} en attente`,
  legendSolved: "Résolu après 1 tentative rejetée",
  legendTried: "2 tentatives rejetées",
  legendNoPoints: "Tenté, aucun point",
  legendPending: "En attente, ou masqué par le gel",
  frozen:
    "Le classement est gelé. Les résultats suivants restent masqués jusqu’à ce que les organisateurs les dévoilent.",
  mayChange: "Les résultats définitifs peuvent encore changer, car ils n’incluent pas des données arrivées depuis.",
  majority: {
    contestants: (confirmed: number, verdicts: number) =>
      `Une majorité de participants a confirmé ${confirmed} verdicts sur ${verdicts}.`,
    jurors: (confirmed: number, verdicts: number) =>
      `Une majorité des jurés a confirmé ${confirmed} verdicts sur ${verdicts}.`,
    rest: "Leurs machines vérifient les autres dès que les tests sont publics.",
    split: (count: number) =>
      `Verdicts dont les réexécutions n’ont pas donné de majorité : ${count}. Cela ne change aucun résultat et n’accuse personne.`,
    differing: (count: number) =>
      `Verdicts pour lesquels la majorité a obtenu un autre résultat que la machine des organisateurs : ${count}. Cela ne change aucun résultat et n’accuse personne.`,
  },
  leftOpen: (what: string) => `Les résultats ont été rendus définitifs alors que ceci restait en suspens : ${what}.`,
  revised: (times: string) => `Les organisateurs ont révisé les résultats définitifs : ${times}.`,
  wasAsleep: "La machine des organisateurs a été éteinte ou en veille un moment. Les autres ont relevé les heures.",
  wasOutOfReach: "La machine des organisateurs a été injoignable un moment. Les autres ont relevé les heures.",
  dismissed: "Le jury a écarté cette soumission. Elle ne compte pas.",
  moved: (from, to) => `Les organisateurs ont déplacé cette soumission de ${from} à ${to}.`,
  heldOut: {
    "not-finalized":
      "Cette soumission est arrivée alors que les résultats étaient définitifs. Elle comptera si les organisateurs les valident à nouveau.",
    "not-started": "Cette soumission ne compte pas, car votre temps n’avait pas commencé.",
    "too-many": "Cette soumission ne compte pas, car vous aviez atteint la limite pour ce problème.",
    "old-login": "Cette soumission ne compte pas, car elle a été faite avec un identifiant qui avait été réinitialisé.",
  },
  notFinal: "Résultats non définitifs. Dernière mise à jour :",
  final: "Ces résultats sont définitifs. Merci d’avoir participé !",
  check: "Comment les vérifier",
  moment: "Temps du concours",
  at: (time) => `À ${time}`,
  backToNow: "Revenir au direct",
  play: "Rejouer le concours",
  stop: "Arrêter",
  attempts: "Tentatives",
  noAttempts: "Aucune soumission pour le moment.",
  summary: (rank, solved, minutes) =>
    `Rang ${rank} · ${plural(solved, { one: "# résolu", other: "# résolus" })} · pénalité ${minutes}`,
  summaryPoints: (rank, points) => `Rang ${rank} · ${points} pts`,
  proof: "Preuve",
  penalty: "Pénalité",
  frozenSince: (time) =>
    `Le classement a été gelé à ${time}. Les résultats suivants restent masqués jusqu’à ce que les organisateurs les dévoilent.`,
  ghosts: {
    show: (name) => `Afficher les équipes de ${name}`,
    place: (rank, teams) => `Avec elles : rang ${rank} sur ${teams}`,
    ghost: "Fantôme",
  },
  teams: {
    division: "Division",
    category: "Catégorie",
    organization: "Établissement",
    all: {
      division: "Toutes les divisions",
      category: "Toutes les catégories",
      organization: "Tous les établissements",
    },
    overall: "Rang général",
    overallShort: "général",
    noDivision: "Sans division",
    unofficial: "Hors concours",
    revealed: (team, problem) => `${team} : problème ${problem} (hors concours)`,
  },
  behind: "Afficher les résultats masqués",
  behindMore: "Vous voyez les résultats masqués. Ne montrez pas cet écran aux participants.",
};
