/** The headings of a statement's environments, in the statement's language. */
export interface Words {
  readonly input: string;
  readonly output: string;
  readonly interaction: string;
  readonly explanation: string;
  readonly scoring: string;
  readonly notes: string;
  readonly figure: string;
  readonly table: string;
}

const ENGLISH: Words = {
  input: "Input",
  output: "Output",
  interaction: "Interaction",
  explanation: "Explanation",
  scoring: "Scoring",
  notes: "Notes",
  figure: "Figure",
  table: "Table",
};

const OTHERS: Readonly<Record<string, Words>> = {
  sv: {
    input: "Indata",
    output: "Utdata",
    interaction: "Interaktion",
    explanation: "Förklaring",
    scoring: "Poängsättning",
    notes: "Anmärkningar",
    figure: "Figur",
    table: "Tabell",
  },
  da: {
    input: "Input",
    output: "Output",
    interaction: "Interaktion",
    explanation: "Forklaring",
    scoring: "Point",
    notes: "Bemærkninger",
    figure: "Figur",
    table: "Tabel",
  },
  de: {
    input: "Eingabe",
    output: "Ausgabe",
    interaction: "Interaktion",
    explanation: "Erklärung",
    scoring: "Bewertung",
    notes: "Hinweise",
    figure: "Abbildung",
    table: "Tabelle",
  },
  nl: {
    input: "Invoer",
    output: "Uitvoer",
    interaction: "Interactie",
    explanation: "Uitleg",
    scoring: "Puntentelling",
    notes: "Opmerkingen",
    figure: "Figuur",
    table: "Tabel",
  },
  fr: {
    input: "Entrée",
    output: "Sortie",
    interaction: "Interaction",
    explanation: "Explication",
    scoring: "Barème",
    notes: "Notes",
    figure: "Figure",
    table: "Tableau",
  },
  es: {
    input: "Entrada",
    output: "Salida",
    interaction: "Interacción",
    explanation: "Explicación",
    scoring: "Puntuación",
    notes: "Notas",
    figure: "Figura",
    table: "Tabla",
  },
  pt: {
    input: "Entrada",
    output: "Saída",
    interaction: "Interação",
    explanation: "Explicação",
    scoring: "Pontuação",
    notes: "Observações",
    figure: "Figura",
    table: "Tabela",
  },
  pl: {
    input: "Wejście",
    output: "Wyjście",
    interaction: "Interakcja",
    explanation: "Wyjaśnienie",
    scoring: "Punktacja",
    notes: "Uwagi",
    figure: "Rysunek",
    table: "Tabela",
  },
  ru: {
    input: "Входные данные",
    output: "Выходные данные",
    interaction: "Взаимодействие",
    explanation: "Пояснение",
    scoring: "Система оценки",
    notes: "Замечания",
    figure: "Рисунок",
    table: "Таблица",
  },
};

export function wordsOf(language: string): Words {
  return OTHERS[language.split("-")[0] ?? ""] ?? ENGLISH;
}
