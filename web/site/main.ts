/** The entry of a static website. It is the usual page, but this browser answers its operations. */
import "./start.ts";
import "../main.tsx";
import "./site.css";
