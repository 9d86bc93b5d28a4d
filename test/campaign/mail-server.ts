/** An SMTP server inside a world, which no real one can reach. It speaks as much of RFC 5321 as a sender needs. */
import { once } from "node:events";
import { createServer } from "node:net";
import { createInterface } from "node:readline";

export class MailServer {
  /** `{ to, subject, data }` of each message that it has accepted. */
  messages = [];
  /** How many of the next recipients it refuses for now. */
  deferrals = 0;

  async listen() {
    const server = createServer((socket) => this.#serve(socket)).listen(0, "127.0.0.1");
    await once(server, "listening");
    return `127.0.0.1:${server.address().port}`;
  }

  #serve(socket) {
    const reply = (text) => socket.write(`${text}\r\n`);
    let [to, data] = ["", undefined];
    const onCommand = (line) => {
      if (line === "DATA") {
        data = [];
        return reply("354 go ahead");
      }
      if (line === "QUIT") return socket.end("221 bye\r\n");
      if (!line.startsWith("RCPT")) return reply("250 ok");
      to = /<(.*)>/.exec(line)[1];
      if (this.deferrals === 0) return reply("250 ok");
      this.deferrals -= 1;
      return reply("451 4.7.1 greylisted");
    };
    const onData = (line) => {
      if (line !== ".") return data.push(line);
      this.messages.push({
        to,
        subject: data.find((each) => each.startsWith("Subject: ")).slice("Subject: ".length),
        data,
      });
      data = undefined;
      return reply("250 queued");
    };
    createInterface({ input: socket, crlfDelay: Infinity })
      .on("line", (line) => (data === undefined ? onCommand(line) : onData(line)))
      .on("error", () => socket.destroy());
    reply("220 mail.example.org");
  }
}
