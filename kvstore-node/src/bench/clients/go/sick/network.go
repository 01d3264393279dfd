package main

import (
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// A link decides what happens to a packet between two members.
type link func(from, to int) (lost bool, delay time.Duration)

var network atomic.Pointer[link]

// wire gives each host a TUN device and carries the packets between them, so the kernel needs no netem.
func wire() {
	type packet struct {
		bytes []byte
		due   time.Time
	}
	var devices [5]*os.File
	for n := 1; n <= 4; n++ {
		fd, request := must(unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)), must(unix.NewIfreq(fmt.Sprint("tun", n)))
		request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
		check(unix.IoctlIfreq(fd, unix.TUNSETIFF, request))
		devices[n] = os.NewFile(uintptr(fd), "tun")
		ip := "ip"
		if n < 4 {
			ip = fmt.Sprintf("ip -n n%d", n)
			shell("ip link set tun%d netns n%[1]d; %s link set lo up", n, ip)
		}
		shell("%s address add 10.77.0.%d/29 dev tun%[2]d; %[1]s link set tun%[2]d up", ip, n)
	}
	for from := 1; from <= 4; from++ {
		var queues [5]chan packet
		for to := 1; to <= 4; to++ {
			queues[to] = make(chan packet, 10000)
			go func() {
				for p := range queues[to] {
					time.Sleep(time.Until(p.due))
					devices[to].Write(p.bytes)
				}
			}()
		}
		go func() {
			for buffer := make([]byte, 2000); ; {
				size := must(devices[from].Read(buffer))
				to, lost, delay := int(buffer[19]), false, time.Duration(0)
				if buffer[0]>>4 != 4 || to < 1 || to > 4 {
					continue
				}
				if l := network.Load(); l != nil && from != 4 && to != 4 {
					lost, delay = (*l)(from, to)
				}
				if !lost {
					queues[to] <- packet{slices.Clone(buffer[:size]), time.Now().Add(delay)}
				}
			}
		}()
	}
}
