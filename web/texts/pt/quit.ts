import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "Sair do dikast?",
  warning:
    "Este computador se desconecta de todas as suas competições, e os convidados dele perdem a conexão. O relógio da competição continua correndo. Suas competições e submissões estão salvas.",
  cancel: "Continuar",
  confirm: "Sair",
  stopped: "O dikast foi encerrado",
  stoppedMore: "Você pode fechar esta aba. Para continuar, inicie o dikast de novo.",
};
