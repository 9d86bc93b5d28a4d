import type { backupTexts } from "../en/backup.ts";
import type { Translation } from "../translated.ts";

export const backup: Translation<typeof backupTexts> = {
  title: "Автоматическая резервная копия",
  more: "Поддерживает актуальную копию в папке, например на USB-накопителе. Если этот компьютер будет потерян, можно продолжить на другом.",
  folder: "Папка для копии",
  turnOn: "Включить",
  turnOff: "Выключить",
  saved: (time) => `Последнее сохранение: ${time}.`,
  missing: "Папка с копией не найдена. Подключите накопитель снова.",
  full: "Накопитель заполнен. Нужно место для двух копий.",
  failed: (reason) => `Не удалось сохранить копию: ${reason}.`,
  sameDisk: "Эта папка находится на том же диске, что и данные, и пропадёт вместе с ним.",
};
