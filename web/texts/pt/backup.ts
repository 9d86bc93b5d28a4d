import type { backupTexts } from "../en/backup.ts";
import type { Translation } from "../translated.ts";

export const backup: Translation<typeof backupTexts> = {
  title: "Backup automático",
  more: "Mantém um backup atualizado em uma pasta, por exemplo em um pen drive. Se esta máquina for perdida, outra pode continuar a partir dele.",
  folder: "Pasta do backup",
  turnOn: "Ativar",
  turnOff: "Desativar",
  saved: (time) => `Último backup: ${time}.`,
  missing: "A pasta do backup não foi encontrada. Conecte a unidade novamente.",
  full: "A unidade do backup está cheia. Ela precisa de espaço para dois backups.",
  failed: (reason) => `Não foi possível salvar o backup: ${reason}.`,
  sameDisk: "Esta pasta está no mesmo disco que os seus dados e seria perdida com ele.",
};
