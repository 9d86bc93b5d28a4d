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
  showGenerations: "Mostrar versões anteriores",
  generation: "Versão",
  lastCopyOf: (names) => `última cópia de ${names}`,
  bringBack: (name) => `Recuperar “${name}”`,
  restoreBeside: "Restaurar em uma nova pasta",
  restoredBeside: "Os dados atuais não foram alterados. Abra a cópia restaurada com:",
  damagedGenerations: "Algumas versões estão danificadas e não são exibidas. Troque a unidade.",
  unencrypted: (files) => `Estes backups antigos não estão criptografados: ${files}`,
  hasDamage: (details) => `O backup contém dados danificados, por isso guarde os anteriores: ${details}`,
  sameDisk: "Esta pasta está no mesmo disco que os seus dados e seria perdida com ele.",
};
