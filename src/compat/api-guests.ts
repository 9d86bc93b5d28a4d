export { type GuestCall, GuestDesk, type GuestFile } from "../api/service/index.ts";
