/** Explains why a submission was refused after it had been saved. */
import { printable } from "./output.ts";
import { hinted } from "./command-scope.ts";

/** `refusal` is the leader's code, or a host's sentence. */
export function refusalText(refusal: string): string {
  return refusal === "login-reset"
    ? hinted("the login was reset before it arrived; sign in, and send it again with `dikast submit`")
    : printable(refusal);
}
