/** Portuguese (Brazil), for the contestant's views. It was translated by a machine and has not been reviewed. */
export { connections } from "./connections.ts";
export { errors } from "./errors.ts";
export { explanations } from "./explanations.ts";
export { home } from "./home.ts";
export { homework } from "./homework.ts";
export { install } from "./install.ts";
export { kinds } from "./kinds.ts";
export { login } from "./login.ts";
export { main } from "./main.ts";
export { network } from "./network.ts";
export { outages } from "./outages.ts";
export { practice } from "./practice.ts";
export { printing } from "./printing.ts";
export { quit } from "./quit.ts";
export { rules } from "./rules.ts";
export { stress } from "./stress.ts";
export { thanks } from "./thanks.ts";
