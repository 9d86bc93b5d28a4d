import type { MailTexts } from "./en.ts";

export const ru: Partial<MailTexts> = {
  greeting: (name) => `Здравствуйте, ${name}!`,
  loginSubject: (contest) => `Данные для входа: ${contest}`,
  login: (contest) => `Это ваши данные для входа в соревнование «${contest}». Никому их не передавайте.`,
  username: "Логин",
  password: "Пароль",
  loginLink: "Ссылка для входа:",
  resultSubject: (contest) => `Ваш результат: ${contest}`,
  result: (contest) => `Результаты соревнования «${contest}» окончательны.`,
  rank: "Место",
  rankIn: (division) => `Место в дивизионе «${division}»`,
  unofficial: "Вы участвовали вне конкурса, поэтому место не присваивается.",
  solved: "Решено",
  penalty: "Штраф",
  points: "Баллы",
  resultLink: "Полная таблица результатов:",
  declineLink: "Чтобы больше не получать объявления:",
  declineQuestion: (contest) => `Отписаться от объявлений соревнования «${contest}»?`,
  decline: "Отписаться",
  declined: "Вы больше не будете получать объявления. Данные для входа и результаты по-прежнему отправляются.",
  registerSubject: (contest) => `Подтвердите адрес: ${contest}`,
  registerLink: (contest) =>
    `Чтобы зарегистрироваться в соревновании «${contest}», откройте эту ссылку и выберите имя:`,
  registerTerms: (hours) =>
    `Ссылка одноразовая и действует ${hours} ч. Если вы её не запрашивали, проигнорируйте это письмо: учётная запись не будет создана.`,
  resetSubject: (contest) => `Сброс пароля: ${contest}`,
  resetLink: (name, contest) =>
    `В соревновании «${contest}» этот адрес принадлежит участнику ${name}. Чтобы получить новый пароль, откройте эту ссылку:`,
  otherAccounts: (count) => `По поводу остальных учётных записей этого адреса (${count}) обратитесь к организаторам.`,
  resetTerms: (hours) =>
    `Ссылка одноразовая и действует ${hours} ч. Если вы её не запрашивали, проигнорируйте это письмо: пароль останется прежним.`,
};
