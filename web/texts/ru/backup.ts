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
  showGenerations: "Показать прежние версии",
  generation: "Версия",
  lastCopyOf: (names) => `последняя копия: ${names}`,
  bringBack: (name) => `Вернуть «${name}»`,
  restoreBeside: "Восстановить в новую папку",
  restoredBeside: "Текущие данные не изменились. Откройте восстановленную копию командой:",
  damagedGenerations: "Некоторые версии повреждены и не показаны. Замените накопитель.",
  unencrypted: (files) => `Эти старые копии не зашифрованы: ${files}`,
  hasDamage: (details) => `В копии есть повреждённые данные, поэтому сохраните прежние копии: ${details}`,
  sameDisk: "Эта папка находится на том же диске, что и данные, и пропадёт вместе с ним.",
};
