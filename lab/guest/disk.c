#include "guest.h"

/* The first IDE disk, by programmed I/O (ATA-6, 28-bit addresses) */
#define DATA 0x1f0
#define STATUS 0x1f7
#define BUSY 0x80
#define READ 0x20
#define WRITE 0x30
#define FLUSH 0xe7
#define WORDS 256

static void wait_idle(void)
{
    while (in8(STATUS) & BUSY)
        ;
}

static void command(u8 code) /* on sector 1 */
{
    wait_idle();
    out8(0x1f6, 0xe0);
    out8(0x1f2, 1);
    out8(0x1f3, 1);
    out8(0x1f4, 0);
    out8(0x1f5, 0);
    out8(STATUS, code);
    wait_idle();
}

void disk_count_boot(void)
{
    static u16 sector[WORDS];

    out8(0x3f6, 2); /* no interrupts */
    command(READ);
    for (int i = 0; i < WORDS; i++)
        sector[i] = in16(DATA);
    sector[0]++;
    command(WRITE);
    for (int i = 0; i < WORDS; i++)
        out16(DATA, sector[i]);
    command(FLUSH);
    put("guest: boots on this disk: ");
    put_hex(sector[0], 4);
    put("\n");
}
