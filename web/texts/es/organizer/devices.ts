import type { devicesTexts } from "../../en/organizer/devices.ts";
import type { Translation } from "../../translated.ts";

export const devices: Translation<typeof devicesTexts> = {
  refused: "Intentos rechazados",
  used: "Dispositivos en uso",
  device: "Dispositivo",
  address: "Dirección",
  time: "Hora",
  action: "Acción",
  reasons: {
    address: "La dirección no está permitida",
    device: "Vinculado a otro dispositivo",
    proxy: "Un proxy oculta la dirección. Indícalo con --trusted-proxies y haz que envíe X-Forwarded-For",
  },
  allowed: "Ya permitido",
  move: "Trasladar aquí",
  moveMore: (device) => `El acceso funcionará en el dispositivo que muestra el código ${device}. Compruébalo antes.`,
  release: "Liberar",
  releaseMore: "Este dispositivo queda bloqueado, y el acceso pasa al siguiente que lo use.",
  search: "Buscar por nombre",
  addresses: "Direcciones permitidas",
  addressesMore: "Por ejemplo 10.1.0.0/16 o 192.168.1.20-192.168.1.60. Déjalo vacío para permitir todas.",
  save: "Guardar las direcciones",
  over: "Los accesos ya funcionan en cualquier lugar.",
};
